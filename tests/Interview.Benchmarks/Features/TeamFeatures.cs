using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Learners;
using Interview.Questions;

namespace Interview.Benchmarks.Features;

/// <summary>What the owner of a team with one finished test can call.</summary>
internal static class TeamFeatures
{
    public static async Task<FeatureTimes> Time(
        PublishedApps apps, QuestionBank bank, Size size, CancellationToken cancel)
    {
        await using var ranking = await LargeRanking.Create(apps, bank, size.Candidates, cancel);
        await ranking.Restart();
        var (owner, times) = (ranking.Owner, new FeatureTimes());
        foreach (var (name, url) in await ListPages(ranking.Round))
        {
            await times.Add(name, () => owner.Client.GetByteArrayAsync(new Uri(url, UriKind.Relative), cancel));
        }

        await times.Add("results through the API", ranking.LoadResults);
        var form = await owner.Load($"{ranking.Round.RankingUrl}/invite", cancel);
        (string, string)[] people = [("people", SampleFiles.WriteInvitees(size.Candidates))];
        await times.AddOnce(
            "invite as many again", () => owner.SubmitForm(form, "\"invite\"", people, cancel).Showing("/assess/"));
        return times;
    }

    private static async Task<(string Name, string Url)[]> ListPages(HiringRound round)
    {
        var (team, test) = (round.TeamUrl, round.RankingUrl);
        var overview = (await round.LoadOverview())!;
        var report = $"{test}/candidates/{overview.Ranking[0].Id}/report";
        return
        [
            ("a team's home", team),
            ("a test's ranking", test),
            ("all candidates", round.CandidatesUrl),
            ("a candidate", report),
            ("a candidate's file", $"{report}/file.html"),
            ("a set", await round.GetSetUrl()),
            ("a team's questions", $"{team}/items"),
            ("grading", $"{test}/marking"),
            ("the invitation form", $"{test}/invite"),
            ("members", $"{team}/members"),
            ("the audit log", $"{team}/log"),
            ("download the table", $"{team}/candidates.xlsx"),
            ("download the results", $"{test}/export.xlsx"),
            ("download every answer's points", $"{test}/table.xlsx"),
            ("download the audit log", $"{team}/log.csv"),
        ];
    }
}
