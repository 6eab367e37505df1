using Interview.Simulation.Scenarios.RollingDeploy;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Follows one customer, Ben, through a migration, in a table of his own.</summary>
/// <param name="signUpStep">The deploy during which he signs up.</param>
/// <param name="isAtOldPod">Whether he gets a pod that this deploy hasn't replaced yet.</param>
/// <param name="losesNumbers">Whether the plan loses data. If so, that's the only problem that's marked.</param>
internal sealed class SampleRow(FinishedStep signUpStep, bool isAtOldPod, bool losesNumbers)
{
    public const string PhoneColumn = "Column phone";
    public const string MobileColumn = "Column mobile";

    private readonly CustomerTable _table = new(customers: 0);

    /// <summary>Takes a step, and returns the stage actions that show the row after it.</summary>
    public List<string> Apply(FinishedStep step, DeployVersion previous)
    {
        var unseenBefore = _table.Unseen;
        var actions = new List<string>();
        _table.Change(step.Name);
        if (step == signUpStep)
        {
            _table.SignUp(isAtOldPod ? previous : step.Version);
            var pod = isAtOldPod ? "an old pod" : "a new pod";
            actions.Add(_table.Failed > 0 ? $"Pods: Ben's sign-up fails at {pod}!" : $"Pods: Ben signs up at {pod}");
        }

        _table.Show(previous);
        _table.Show(step.Version);
        var isHidden = _table.Unseen > unseenBefore && !losesNumbers;
        actions.Add($"{PhoneColumn}: {DescribeCell(CustomerTable.Phone, isHidden)}");
        actions.Add($"{MobileColumn}: {DescribeCell(CustomerTable.Mobile, isHidden)}");
        return actions;
    }

    private string DescribeCell(int column, bool isHidden) => _table.NumbersIn(column) switch
    {
        null => "[] no column",
        > 0 => "[555-0199]",
        _ when _table.Stored == 0 => "[] no row yet",
        _ when _table.Lost > 0 => "[_empty] number lost!",
        _ when isHidden => "[_empty] some pods read this!",
        _ => "[_empty]",
    };
}
