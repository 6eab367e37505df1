using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring.Sets;

/// <summary>A set as it's stored, for the parts of its page. There's a new instance after each save.</summary>
/// <param name="Flush">Waits for pending saves, and returns whether all of them succeeded.</param>
/// <param name="Reload">Loads the set, its questions, and its results again, and renders the page.</param>
public sealed record SetContext(
    Guid User,
    Team Team,
    QuestionSet Set,
    SetCheck Check,
    SetPartLabels Labels,
    Func<Task<bool>> Flush,
    Func<Task> Reload)
{
    public bool CanEdit => Team.Role.Allows(TeamRight.Curate);

    public string TeamUrl => $"/teams/{Team.Id}";

    public string Url => $"{TeamUrl}/sets/{Set.Id}";
}
