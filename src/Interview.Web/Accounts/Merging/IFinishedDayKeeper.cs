namespace Interview.Web.Accounts.Merging;

/// <summary>Keeps a learner's finished study day finished while another history is merged into theirs.</summary>
internal interface IFinishedDayKeeper
{
    /// <summary>Runs a merge and returns its result.</summary>
    /// <param name="learner">Who receives the other history.</param>
    /// <param name="other">Whose history it is, or null if there's none.</param>
    Task<T> Merge<T>(Guid learner, Guid? other, Func<Task<T>> merge);
}
