using Interview.Data.Hiring.People;
using Interview.Data.Hiring.People.Table;

namespace Interview.Web.Hiring.People;

/// <summary>The URLs of the candidates table, and of a candidate's page.</summary>
internal static class CandidateUrls
{
    /// <summary>The value of <c>show</c> for those who are waiting to be told a decision.</summary>
    public const string Untold = "untold";

    /// <summary>Each of a candidate's records has a page, and all lead to the same person.</summary>
    public static string GetPage(Guid team, Guid assessment, Guid candidate) =>
        $"/teams/{team}/assessments/{assessment}/candidates/{candidate}/report";

    public static string GetPage(Guid team, CandidateRecord record) => GetPage(team, record.Assessment, record.Id);

    public static string GetRanking(Guid team, StageSource source) =>
        source.IsTest ? $"/teams/{team}/assessments/{source.Id}" : $"/teams/{team}/sets/{source.Id}/interviews";
}
