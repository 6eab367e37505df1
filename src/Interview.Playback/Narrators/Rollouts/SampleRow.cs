using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RollingDeploy;
using static Interview.Playback.Narrators.Rollouts.RolloutScene;

namespace Interview.Playback.Narrators.Rollouts;

/// <summary>Follows one customer through a migration, in a table of their own.</summary>
/// <param name="name">The customer's name.</param>
/// <param name="signUp">The deploy during which they sign up, or null if they're there from the start.</param>
/// <param name="losesNumbers">Whether the plan loses data. If so, that's the only problem that's marked.</param>
internal sealed class SampleRow(string name, (FinishedStep Step, bool IsAtOldPod)? signUp, bool losesNumbers)
{
    private readonly CustomerTable _table = new(customers: signUp is null ? 1 : 0);

    private string Pod => signUp is { IsAtOldPod: true } ? "an old pod" : "a new pod";

    /// <summary>Takes a step, and returns the row after it.</summary>
    public Row Apply(FinishedStep step, DeployVersion previous)
    {
        var unseenBefore = _table.Unseen;
        var signsUp = step == signUp?.Step;
        _table.Change(step.Name);
        if (signsUp)
        {
            _table.SignUp(signUp is { IsAtOldPod: true } ? previous : step.Version);
        }

        _table.Show(previous);
        _table.Show(step.Version);
        var isHidden = _table.Unseen > unseenBefore && !losesNumbers;
        var problem = DescribeProblem(isHidden);
        return new Row(
            _table.Stored + _table.Failed > 0 ? name : "",
            [CreateCell(CustomerTable.Phone, isHidden), CreateCell(CustomerTable.Mobile, isHidden)],
            problem ?? (signsUp ? $"{name} signs up at {Pod}." : ""),
            HasProblem: problem is not null);
    }

    private string? DescribeProblem(bool isHidden)
    {
        if (_table.Failed > 0)
        {
            return $"{name}'s sign-up fails at {Pod}.";
        }

        if (_table.Lost > 0)
        {
            return $"{name} signed up at {Pod}, after the copy.";
        }

        return isHidden ? $"Some pods can't see {name}'s number." : null;
    }

    private Cell? CreateCell(int column, bool isHidden) => _table.NumbersIn(column) switch
    {
        null => null,
        > 0 => new(signUp is null ? "555-0142" : "555-0199"),
        _ when _table.Failed > 0 => new("not saved", SceneStyle.Wrong),
        _ when _table.Stored == 0 => new(""),
        _ when _table.Lost > 0 => new("number lost", SceneStyle.Wrong),
        _ => new("empty", isHidden ? SceneStyle.Wrong : SceneStyle.Faint),
    };
}
