using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Questions.Stories;

/// <summary>A story moment's <c>@</c> reference to an event, by name or number.</summary>
/// <param name="Text">The name or the number.</param>
/// <param name="Line">The line of the reference.</param>
/// <param name="Moment">The index of its moment.</param>
internal sealed record EventPointer(string Text, int Line, int Moment)
{
    /// <summary>The number of the event, from 0; null for a name.</summary>
    public int? Number =>
        int.TryParse(Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Returns the matching events. A valid reference matches exactly one.</summary>
    public ImmutableArray<int> FindIn(EventNames names)
    {
        if (Number is not { } number)
        {
            return names.Find(Text);
        }

        return number < names.Count ? [number] : [];
    }

    /// <summary>Returns the matching event's index, or null unless exactly one matches.</summary>
    public int? Resolve(EventNames names) => FindIn(names) is [var only] ? only : null;
}
