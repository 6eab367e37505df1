using Interview.Data.Hiring.Reports;
using Interview.Questions;

namespace Interview.Web.Hiring.Reports;

/// <summary>Display names for topics and candidates in reports.</summary>
internal static class ReportNames
{
    /// <summary>The short title of a subject, by its slug.</summary>
    public static string GetSubjectName(this QuestionBank bank, string slug) =>
        bank.Topics.FirstOrDefault(topic => topic.Subject.Slug == slug)?.Subject.ShortTitle ?? slug;

    /// <summary>The title of a topic, by its slug.</summary>
    public static string GetTopicName(this QuestionBank bank, string slug) => bank.FindTopic(slug)?.Title ?? slug;

    /// <summary>The candidate's name, or their number if the viewer isn't allowed to see the name.</summary>
    public static string GetDisplayName(this RankedCandidate candidate) =>
        candidate.Name ?? $"Candidate {candidate.Number}";
}
