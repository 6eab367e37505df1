using System.ComponentModel;

namespace Interview.Practice.Choosing;

/// <summary>
/// A question that may be asked next. Superseded by the app's <c>PracticeChooser</c>, which isn't public.
/// </summary>
/// <param name="Question">The question's ID.</param>
/// <param name="Topic">Its topic's slug.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Candidate(string Question, string Topic);
