using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Hiring.Interviewing;
using Interview.Web.Shared;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The posted fields of a scorecard.</summary>
internal sealed class ScorecardForm
{
    /// <summary>The choices for a question with a single criterion.</summary>
    public static readonly ImmutableArray<string> RatingLabels = ["Yes", "Partly", "No", "Not scored"];

    /// <summary>
    /// The checked boxes, each as a question's index and a rubric point's index, such as <c>2 0</c>. The index after
    /// the last point means "None of these".
    /// </summary>
    public string[]? Found { get; set; }

    public Dictionary<int, string>? Ratings { get; set; }

    public Dictionary<int, string>? Notes { get; set; }

    public string? Recommendation { get; set; }

    public string? Summary { get; set; }

    /// <summary>The version of the submitted scorecard that the form started from, or 0.</summary>
    public int Version { get; set; }

    /// <summary>Fills in a submitted scorecard, or creates an empty form.</summary>
    public static ScorecardForm FromScorecard(Scorecard? scorecard, ImmutableArray<LiveInterviewItem> items)
    {
        if (scorecard is null)
        {
            return new ScorecardForm();
        }

        var form = new ScorecardForm
        {
            Recommendation = $"{scorecard.Recommendation}",
            Summary = scorecard.Summary,
            Version = scorecard.Version,
        };
        form.SetAnswers(scorecard.Answers, items);
        return form;
    }

    /// <summary>Reads the fields that a browser saved as a draft.</summary>
    public static ScorecardForm FromDraft(string json, ImmutableArray<LiveInterviewItem> items)
    {
        var fields = JsonSerializer.Deserialize<Dictionary<string, string[]>>(json)!;
        var indexes = Enumerable.Range(0, items.Length).ToList();
        return new ScorecardForm
        {
            Found = fields.GetValueOrDefault("Form.Found"),
            Ratings = indexes.ToDictionary(index => index, index => Get($"Form.Ratings[{index}]")),
            Notes = indexes.ToDictionary(index => index, index => Get($"Form.Notes[{index}]")),
            Recommendation = Get("Form.Recommendation"),
            Summary = Get("Form.Summary"),
        };

        string Get(string name) => fields.GetValueOrDefault(name)?.FirstOrDefault() ?? "";
    }

    public static string ToRating(ScorecardAnswer answer) => answer switch
    {
        { Found.IsEmpty: true } => "No",
        { IsPartial: true } => "Partly",
        _ => "Yes",
    };

    /// <summary>Adds a newer version's texts and points. Where only one choice fits, the newer one wins.</summary>
    /// <returns>Whether anything changed.</returns>
    public bool Merge(ScorecardForm newer, ImmutableArray<LiveInterviewItem> items)
    {
        var before = Serialize();
        var answers = items.Select((item, index) => Merge(ToAnswer(item, index), newer.ToAnswer(item, index), item));
        SetAnswers([.. answers], items);
        Summary = Merge(FormText.NormalizeLines(Summary), FormText.NormalizeLines(newer.Summary));
        if (!string.IsNullOrEmpty(newer.Recommendation))
        {
            Recommendation = newer.Recommendation;
        }

        return Serialize() != before;

        string Serialize() => JsonSerializer.Serialize(
            new { Answers = items.Select(ToAnswer), Recommendation, Summary = FormText.NormalizeLines(Summary) });
    }

    /// <summary>Returns all that was typed: the notes, and then the summary.</summary>
    public string JoinTexts() => string.Join(
        "\n\n", (Notes ?? []).Values.Append(Summary).Where(text => !string.IsNullOrWhiteSpace(text)));

    public string GetRating(int index) => Ratings?.GetValueOrDefault(index) ?? RatingLabels[^1];

    public bool IsChecked(int index, int point) => Found?.Contains($"{index} {point}", StringComparer.Ordinal) == true;

    /// <summary>Returns null without a recommendation.</summary>
    public Scorecard? ToScorecard(ImmutableArray<LiveInterviewItem> items)
    {
        if (FormText.ParseEnum<Recommendation>(Recommendation) is not { } recommendation)
        {
            return null;
        }

        return new Scorecard([.. items.Select(ToAnswer)], recommendation, FormText.NormalizeLines(Summary))
        {
            Version = Version,
        };
    }

    private static ScorecardAnswer Merge(ScorecardAnswer own, ScorecardAnswer newer, LiveInterviewItem item)
    {
        var notes = Merge(own.Notes, newer.Notes);
        if (newer.Found is not { } found)
        {
            return own with { Notes = notes };
        }

        if (item.Criteria == 1)
        {
            return newer with { Notes = notes };
        }

        return new ScorecardAnswer([.. found.Union(own.Found ?? []).Order()], notes);
    }

    /// <summary>Returns the text that contains the other one, or else both, with the newer one first.</summary>
    private static string Merge(string own, string newer)
    {
        if (own.Contains(newer, StringComparison.Ordinal))
        {
            return own;
        }

        return newer.Contains(own, StringComparison.Ordinal) ? newer : $"{newer}\n\n{own}";
    }

    private void SetAnswers(ImmutableArray<ScorecardAnswer> answers, ImmutableArray<LiveInterviewItem> items)
    {
        var checkedValues = new List<string>();
        Notes = [];
        Ratings = [];
        foreach (var (index, answer) in answers.Index())
        {
            Notes[index] = answer.Notes;
            if (answer.Found is not { } found)
            {
                continue;
            }

            if (items[index].Criteria == 1)
            {
                Ratings[index] = ToRating(answer);
            }
            else
            {
                var noneOfThese = items[index].Criteria;
                checkedValues.AddRange(found.DefaultIfEmpty(noneOfThese).Select(point => $"{index} {point}"));
            }
        }

        Found = [.. checkedValues];
    }

    private ScorecardAnswer ToAnswer(LiveInterviewItem item, int index)
    {
        var notes = FormText.NormalizeLines(Notes?.GetValueOrDefault(index));

        // Only a question with a single criterion has a rating, and that criterion's index is 0.
        return GetRating(index) switch
        {
            "Yes" => new([0], notes),
            "Partly" => new([0], notes, IsPartial: true),
            "No" => new([], notes),
            _ => new(GetCheckedPoints(item, index), notes),
        };
    }

    /// <summary>Returns null if nothing is checked, and an empty array if only "None of these" is.</summary>
    private ImmutableArray<int>? GetCheckedPoints(LiveInterviewItem item, int index)
    {
        var noneOfThese = item.Criteria;
        var points = Enumerable.Range(0, item.Criteria + 1).Where(point => IsChecked(index, point)).ToImmutableArray();
        return points.IsEmpty ? null : points.Remove(noneOfThese);
    }
}
