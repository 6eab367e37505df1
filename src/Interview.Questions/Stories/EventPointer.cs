using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Questions.Stories;

/// <summary>What a moment says after its <c>@</c>: the name of an event, or its number.</summary>
/// <param name="Text">The name or the number.</param>
/// <param name="Line">The line on which it stands.</param>
/// <param name="Moment">The index of its moment.</param>
internal sealed record EventPointer(string Text, int Line, int Moment)
{
    /// <summary>The number of the event, from 0; null for a name.</summary>
    public int? Number =>
        int.TryParse(Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The events that it can mean; a good one means one.</summary>
    public ImmutableArray<int> FindIn(EventNames names) =>
        Number is not { } number ? names.Find(Text) : number < names.Count ? [number] : [];

    /// <summary>The one event that it means, or null.</summary>
    public int? EventIn(EventNames names) => FindIn(names) is [var only] ? only : null;
}
