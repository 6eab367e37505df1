using Interview.Mocks.Whiteboards;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>A session's run of a drawing at the task's peak. Every box gets the machines that it needs.</summary>
/// <remarks>
/// Only a hot key, a blocked queue, an overloaded single server, and a missing CDN fail. A flow whose result depends on
/// a guess is left out, and asked about. One that isn't drawn is reported as untested.
/// </remarks>
public sealed class DrawingRun
{
    private const int MaxGuesses = 6;
    private const int MaxBoxes = 80;

    private readonly List<Flow> _doubtful;

    private DrawingRun(DrawnDesign drawn)
    {
        Drawn = drawn;
        var obstacle = FindObstacle() ?? AskAboutShards();
        _doubtful = [.. drawn.Flows.Except(drawn.Undrawn).Where(flow => obstacle is not null || IsDoubtful(flow))];
        Model = drawn.Route(_doubtful.Concat(drawn.Undrawn).ToDictionary(flow => flow, DesignBox? (_) => null));
        Flows = obstacle is null ? [.. Model.Paths.Select(path => Judge(path) with { Path = path })] : [];
        Main = obstacle
            ?? Flows.FirstOrDefault(flow => flow.Fault?.Rule == drawn.Workload.Tempting?.Rule && flow.Fault is not null)
            ?? Flows.LastOrDefault(flow => flow.Outcome == DrawingOutcome.Fails)
            ?? Flows.FirstOrDefault(flow => flow is { Outcome: DrawingOutcome.Unread, IsUntested: false })
            ?? Flows.Where(flow => !flow.IsUntested).MaxBy(flow => (flow.IsClose, flow.Path!.Flow.Rate))
            ?? Flows[0];
    }

    public DrawnDesign Drawn { get; }

    public DesignModel Model { get; }

    /// <summary>The result of each request. Empty if the drawing can't run at all.</summary>
    public IReadOnlyList<FlowResult> Flows { get; }

    /// <summary>The result that decides the outcome.</summary>
    public FlowResult Main { get; }

    public DrawingOutcome Outcome => Main.Outcome;

    public string Headline => Main.Headline;

    /// <summary>One sentence for the report.</summary>
    public string Summary
    {
        get
        {
            var untested = Flows.Where(flow => flow.IsUntested).Select(
                flow => $" “{flow.Path!.Flow.Name}” wasn't tested.");
            return Outcome == DrawingOutcome.Fits ? Headline + string.Concat(untested) : Main.Sentence;
        }
    }

    /// <summary>The arithmetic behind the summary.</summary>
    public string Detail => Main.Detail;

    public bool NeedsAnswer => Drawn.NeedsAnswer;

    public bool IsEmpty => Drawn.Board.Boxes.IsEmpty;

    /// <summary>Whether our question has options. Otherwise, an unread drawing usually needs an edit.</summary>
    public bool HasOptions => Main.AsksForHome || Main.AsksAboutShards is not null;

    /// <summary>
    /// Identifies the boxes, the arrows, the notes, and the answers, but not positions or corrections.
    /// </summary>
    public string DesignHash => DrawingFields.Hash(Drawn.Board, new
    {
        Drawn.Answer,
        Single = Drawn.Unstated.Select(box => Drawn.FindCorrectedKind(box)?.IsSingleServer == true),
    });

    /// <summary>Whether a CDN is mentioned, but has no arrow that would say who uses it.</summary>
    private bool HasLooseCdn => Drawn.Board.Labels.Any(BoxReader.MentionsCdn) && !Drawn.Board.Arrows
        .Any(arrow => BoxReader.MentionsCdn(arrow.From.Name) || BoxReader.MentionsCdn(arrow.To.Name));

    public static DrawingRun Create(QuestionBank bank, MockInterview mock, string drawing) =>
        new(new DrawnDesign(mock.Workload!, bank.Capacities, Whiteboard.Parse(drawing)));

    /// <summary>Finds the fault that a flow causes. An overload is blamed on the flow with most of the load.</summary>
    private static DesignFinding? FindFault(DesignModel model, RoutedFlow path)
    {
        var passesCdn = path.Stops.Any(box => box.Kind == BoxKind.Cdn || BoxReader.MentionsCdn(box.Name));
        if (RoutedFlow.NeedsCdn(path.Flow) && !passesCdn)
        {
            var sender = path.Stops.LastOrDefault(box => box.Kind == BoxKind.Service) ?? path.Home;
            return new DesignFinding(DesignRule.Bandwidth, sender, path.Flow);
        }

        return BacklogCheck.Run(model.Paths).FirstOrDefault(finding => finding.IsFault && finding.Flow == path.Flow)
            ?? model.AtPeak.Findings.FirstOrDefault(fault => model.FindHeaviest(fault.Box!, fault.Rule) == path);
    }

    private FlowResult? FindObstacle()
    {
        if (IsEmpty)
        {
            return FlowResult.Unread(
                "There's nothing to run yet.", "The board is empty.", "Draw a few boxes, and add arrows between them.");
        }

        if (Drawn.Board.Boxes.Length > MaxBoxes)
        {
            return FlowResult.Unread(
                "Which are the main parts?", $"A run takes up to {MaxBoxes} boxes.", "Remove some, and run it again.");
        }

        if (NeedsAnswer)
        {
            return FlowResult.Unread(
                Drawn.Workload.Question!, "The task's question has no answer.", "Answer it, and run your design.");
        }

        if (!Drawn.Board.Boxes.Any(IsRecognized) || !Drawn.Flows.Any())
        {
            return FlowResult.Unread(
                "What are these boxes?",
                "We don't recognize the parts of this drawing.",
                "Name each box for what it is, such as “API server” or “Postgres”.");
        }

        if (!Drawn.Model.Design.Boxes.Any(box => box.Kind is BoxKind.Service or BoxKind.Balancer))
        {
            return FlowResult.Unread(
                "What handles the requests?",
                "We found no service.",
                "Add a service. If you drew one, press its box to tell us.");
        }

        return null;
    }

    /// <summary>Asks about a plain database, unless the answer would change nothing.</summary>
    private FlowResult? AskAboutShards()
    {
        var database = Drawn.Unstated
            .Where(box => Drawn.FindCorrectedKind(box) is null)
            .Where(box => Drawn.Model.Paths.Any(path => path.Home?.Id == box.Id))
            .FirstOrDefault(Drawn.NeedsShards);
        if (database is null)
        {
            return null;
        }

        var question = $"Is “{database.Name}” one server, or sharded?";
        var result = FlowResult.Unread(
            question, "Your drawing doesn't say if it's sharded.", "Choose one, and run it.");
        return result with { AsksAboutShards = database };
    }

    private bool IsRecognized(BoardLabel box) => BoardLabelClassifier.Classify(box.Text) switch
    {
        null => Drawn.Workload.Hints.Values.Any(hints => hints.CountHomeWords(box.Name) > 0),
        var kind => kind != BoardNodeKind.Client,
    };

    /// <summary>Whether a flow overloads its home under one plausible guess, but not under another.</summary>
    private bool IsDoubtful(Flow flow)
    {
        var guesses = Drawn.ListGuesses(flow);
        return guesses.Count > 1 && guesses.Take(MaxGuesses).Select(Overloads).Distinct().Count() > 1;

        bool Overloads(DesignBox home)
        {
            // Other flows are left out, so that they don't hide what this one does.
            var homes = Drawn.Flows.Where(other => other.Source is null && other.Id != flow.After)
                .ToDictionary(other => other, DesignBox? (_) => null);
            homes[flow] = home;
            return Drawn.Route(homes).AtPeak.Findings.Any(fault => fault.Box!.Id == home.Id);
        }
    }

    private FlowResult Judge(RoutedFlow path) => FindGap(path) ?? FindFault(Model, path) switch
    {
        null => FlowResult.Fit(Model, path),
        { Rule: DesignRule.Bandwidth } when HasLooseCdn => FlowResult.Unread(
            "Where does the CDN come in?", $"“{path.Flow.Name}” passes no CDN.", "Draw it as a box with arrows."),
        var fault => FlowResult.Fail(Model, fault),
    };

    private FlowResult? FindGap(RoutedFlow path)
    {
        var flow = path.Flow;
        if (FindHomeProblem(path) is { } problem)
        {
            var ask = Drawn.Workload.Hints[flow].Prompt;
            var result = _doubtful.Contains(flow)
                ? FlowResult.Unread(ask, problem, "Choose its box, or add to your drawing.")
                : FlowResult.Untested(ask, problem, "Draw it, or tell us which box it is.");
            return result with { AsksForHome = flow.Updates is null };
        }

        if (flow.Backlog is { } backlog && !path.Stops.Any(box => box.Kind == BoxKind.Queue))
        {
            return FlowResult.Untested(
                $"Where does {backlog.Name} wait?",
                $"“{flow.Name}” passes no queue.",
                "Add a queue. If you drew one, press its box to tell us.");
        }

        if (flow.Deadline is not null && Drawn.ContradictsOrder)
        {
            return FlowResult.Unread(
                Drawn.Workload.Question!,
                "Your queue says first in, first out, but your answer doesn't.",
                "Change one of them.");
        }

        return null;
    }

    private string? FindHomeProblem(RoutedFlow path)
    {
        var flow = path.Flow;
        if (path.Home is not { } home)
        {
            return Drawn.FindChosenHome(flow) is { } chosen
                ? $"No arrow leads to {chosen.Name}."
                : $"We can't tell where “{flow.Name}” goes on your board.";
        }

        var isKeptInMemory = home.Kind == BoxKind.Service && !flow.IsDurable;
        return isKeptInMemory || RoutedFlow.IsUsualHome(flow, home)
            ? null
            : $"We read {home.Name} as {DesignText.DescribeKind(home)}, so “{flow.Name}” can't end there.";
    }
}

public enum DrawingOutcome
{
    /// <summary>We need to know more. It isn't a miss.</summary>
    Unread,
    Fails,
    Fits,
}
