using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Sessions;

/// <summary>Converts between a mock's events and their stored kind and text.</summary>
/// <remarks>The format is released, so it can't change. The public constants are for SQL filters.</remarks>
public static class MockEventFormat
{
    /// <summary>The text of the pause and the resumption that stand for an outage.</summary>
    public const string OutageText = "outage";

    /// <summary>The start of the text of a <see cref="ResultRecorded"/>.</summary>
    public const string ResultPrefix = "result ";

    /// <summary>The start of the text of a <see cref="CodeJudged"/> whose code passed.</summary>
    public const string PassedPrefix = """{"verdict":"Holds",""";

    private const string AbsenceText = "away";
    private const string CritiquePrefix = "model ";
    private const string FailureTag = "failed";
    private const string RunSeparator = "\n\n";

    // The text is only ever written into a page by the renderer, which encodes it.
    private static readonly JsonSerializerOptions AttemptJson = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static StoredMockEvent Write(MockEvent mockEvent)
    {
        var (kind, text) = WritePayload(mockEvent);
        return new StoredMockEvent(mockEvent.Number, mockEvent.At, mockEvent.By, kind, text);
    }

    /// <summary>Returns an <see cref="UnreadableEvent"/> if the text can't be parsed.</summary>
    public static MockEvent Parse(StoredMockEvent stored)
    {
        MockEvent? parsed;
        try
        {
            parsed = ParsePayload(stored.By, stored.Kind, stored.Text);
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            // The serializer throws the second for a step's event that has no type.
            parsed = null;
        }

        parsed ??= new UnreadableEvent(stored.By, stored.Kind, stored.Text);
        return parsed with { Number = stored.Number, At = stored.At, By = stored.By };
    }

    private static (MockEventKind Kind, string Text) WritePayload(MockEvent mockEvent) => mockEvent switch
    {
        MockStarted started => (MockEventKind.Started, started.GradingVersion),
        ClockPaused { Reason: PauseReason.Absence } => (MockEventKind.Paused, AbsenceText),
        ClockPaused { Reason: PauseReason.Outage } => (MockEventKind.Paused, OutageText),
        ClockPaused => (MockEventKind.Paused, ""),
        ClockResumed resumed => (MockEventKind.Resumed, resumed.IsAfterOutage ? OutageText : ""),
        MockEnded => (MockEventKind.Ended, ""),
        StageStarted started => (MockEventKind.Stage, started.Stage.ToString(CultureInfo.InvariantCulture)),
        MessageSent message => (MockEventKind.Said, message.Text),
        PromptAsked asked => (MockEventKind.Asked, $"{asked.Place}"),
        PromptAnswered answered => (MockEventKind.Answered, $"{answered.Place}"),
        RunPredicted predicted => (MockEventKind.Predicted, $"{predicted.Place} {predicted.Words}"),
        ClaimTested claim => (MockEventKind.Claimed, WriteClaim(claim)),
        FixChosen fix => (MockEventKind.Repaired, FormattableString.Invariant($"{fix.Place} option {fix.Option}")),
        PointGraded grade => (MockEventKind.Marked, WriteGrade(grade)),
        RolesSwapped swapped => (MockEventKind.Swapped, $"{swapped.NextSession}"),
        CodeJudged judged => (MockEventKind.Judged, JsonSerializer.Serialize(judged.Attempt, AttemptJson)),
        RemarkMade remark => (MockEventKind.Remarked, WriteRemark(remark.Cue, remark.Words)),
        DrawingRan ran => (MockEventKind.Remarked, WriteRun(ran)),
        ResultRecorded recorded => (MockEventKind.Reviewed, ResultPrefix + EventJson.Write(recorded.Result)),
        CritiqueAdded added => (MockEventKind.Reviewed, CritiquePrefix + EventJson.Write(added.Critique)),
        StepsPlanned planned => (MockEventKind.Planned, EventJson.Write(planned.Plan)),
        StepRecorded step => (MockEventKind.Step, EventJson.Write(step.Event)),
        UnreadableEvent unreadable => (unreadable.Kind, unreadable.Text),
    };

    private static MockEvent? ParsePayload(MockRole by, MockEventKind kind, string text) => kind switch
    {
        // Queries find the clock's events by their kind alone, so these four are readable with any text.
        MockEventKind.Started => new MockStarted(text),
        MockEventKind.Paused => new ClockPaused(ParsePauseReason(text)),
        MockEventKind.Resumed => new ClockResumed(IsAfterOutage: text == OutageText),
        MockEventKind.Ended => new MockEnded(by),
        MockEventKind.Stage when int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var stage) =>
            new StageStarted(stage),
        MockEventKind.Said => new MessageSent(by, text),
        MockEventKind.Asked when MockPlace.Read(text) is { } place => new PromptAsked(place),
        MockEventKind.Answered when MockPlace.Read(text) is { } place => new PromptAnswered(place),
        MockEventKind.Predicted when SplitPlace(text) is var (place, words) => new RunPredicted(place, words),
        MockEventKind.Claimed => ParseClaim(text),
        MockEventKind.Repaired when SplitPlace(text) is var (place, fix) => ParseFix(place, fix),
        MockEventKind.Marked when SplitPlace(text) is var (place, grade) => ParseGrade(by, place, grade),
        MockEventKind.Swapped when Guid.TryParse(text, out var next) => new RolesSwapped(by, next),
        MockEventKind.Judged => ParseAttempt(text),
        MockEventKind.Remarked => ParseRemark(text),
        MockEventKind.Reviewed => ParseReview(text),
        MockEventKind.Planned when EventJson.Read<SoloPlan>(text) is { Steps.IsDefault: false } plan =>
            new StepsPlanned(plan),
        MockEventKind.Step when EventJson.Read<StepEvent>(text) is { } step => new StepRecorded(step),
        _ => null,
    };

    private static PauseReason ParsePauseReason(string text) => text switch
    {
        AbsenceText => PauseReason.Absence,
        OutageText => PauseReason.Outage,
        _ => PauseReason.Requested,
    };

    /// <summary>Splits a text such as <c>4.0 One write is lost</c>. Returns null if either part is missing.</summary>
    private static (MockPlace Place, string Remainder)? SplitPlace(string text)
    {
        if (text.Split(' ', 2) is not [var first, var remainder] || string.IsNullOrWhiteSpace(remainder))
        {
            return null;
        }

        return MockPlace.Read(first) is { } place ? (place, remainder) : null;
    }

    private static string WriteClaim(ClaimTested claim)
    {
        var coverage = claim.IsExhaustive ? "all" : "some";
        return FormattableString.Invariant(
            $"{claim.ClaimId}?{claim.Design} {claim.Tried} {coverage} {claim.Run ?? "-"}");
    }

    private static ClaimTested? ParseClaim(string text)
    {
        if (text.Split(' ') is not [var claim, var count, var coverage, var run]
            || claim.Split('?', 2) is not [var id, var design]
            || !int.TryParse(count, CultureInfo.InvariantCulture, out var tried))
        {
            return null;
        }

        return new ClaimTested(id, design, tried, IsExhaustive: coverage == "all", Run: run == "-" ? null : run);
    }

    private static FixChosen? ParseFix(MockPlace place, string text) =>
        text.Split(' ') is ["option", var index] && int.TryParse(index, CultureInfo.InvariantCulture, out var option)
            ? new FixChosen(place, option)
            : null;

    private static string WriteGrade(PointGraded grade)
    {
        var word = grade.IsMet switch { true => "met", false => "missed", null => "open" };
        return grade.Evidence.Length == 0 ? $"{grade.Place} {word}" : $"{grade.Place} {word} {grade.Evidence}";
    }

    private static PointGraded ParseGrade(MockRole by, MockPlace place, string text)
    {
        var parts = text.Split(' ', 2);
        bool? isMet = parts[0] switch { "met" => true, "missed" => false, _ => null };
        return new PointGraded(by, place, isMet, Evidence: parts.ElementAtOrDefault(1) ?? "");
    }

    private static CodeJudged? ParseAttempt(string text)
    {
        var attempt = JsonSerializer.Deserialize<CodingAttempt>(text, AttemptJson);
        return attempt is { Code: not null, Message: not null, Run.IsDefault: false } ? new CodeJudged(attempt) : null;
    }

    private static string WriteRemark(Cue cue, string words) =>
        $"{cue.Move}:{Uri.EscapeDataString(cue.About)} {words}".TrimEnd();

    private static string WriteRun(DrawingRan ran)
    {
        var about = ran.HasFailed ? $"{ran.Hash}+{FailureTag}" : ran.Hash;
        var words = ran.Run is { } run ? run.Result + RunSeparator + run.Unjudged : "";
        return WriteRemark(new Cue(CueKind.DesignRun, about), words);
    }

    /// <summary>Parses a cue, a space, and the words. An unknown cue is plain talk.</summary>
    private static MockEvent ParseRemark(string text)
    {
        var parts = text.Split(' ', 2);
        var fields = parts[0].Split(':');
        var words = parts.ElementAtOrDefault(1) ?? "";
        var move = Enum.TryParse<CueKind>(fields[0], out var kind) ? kind : CueKind.Talk;
        var cue = new Cue(move, Uri.UnescapeDataString(fields.ElementAtOrDefault(1) ?? ""));
        if (move != CueKind.DesignRun)
        {
            return new RemarkMade(cue, words);
        }

        var paragraphs = words.Split(RunSeparator, 2);
        var run = paragraphs[0].Length == 0
            ? null
            : new RecordedRun(paragraphs[0], paragraphs.ElementAtOrDefault(1) ?? "");
        return new DrawingRan(cue.Subjects[0], HasFailed: cue.Subjects is [_, FailureTag], run);
    }

    private static MockEvent? ParseReview(string text)
    {
        if (text.StartsWith(ResultPrefix, StringComparison.Ordinal))
        {
            var result = EventJson.Read<MockResult>(text[ResultPrefix.Length..]);
            return result is { Next.IsDefault: false } ? new ResultRecorded(result) : null;
        }

        if (text.StartsWith(CritiquePrefix, StringComparison.Ordinal))
        {
            var critique = EventJson.Read<Critique>(text[CritiquePrefix.Length..]);
            return critique is { Text: not null } ? new CritiqueAdded(critique) : null;
        }

        return null;
    }
}
