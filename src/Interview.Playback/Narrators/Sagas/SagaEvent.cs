namespace Interview.Playback.Narrators.Sagas;

/// <summary>Something that happens to a saga's zero-based step in its worst run.</summary>
internal sealed record SagaEvent(SagaEventKind Kind, int Step = 0)
{
    /// <summary>Lists a run's events from its facts, because the trace of a long saga omits steps.</summary>
    /// <param name="committed">How many steps commit.</param>
    /// <param name="fails">Whether the step after those fails.</param>
    /// <param name="undoFails">Whether the first compensation fails once.</param>
    /// <param name="givesUp">Whether the saga stops there.</param>
    /// <param name="pivot">The one-based step that can't be undone, or 0.</param>
    public static IEnumerable<SagaEvent> List(
        int committed, bool fails, bool undoFails, bool givesUp, bool hasReader, int pivot)
    {
        for (var step = 0; step < committed; step++)
        {
            yield return new(SagaEventKind.Book, step);
            if (step == 0 && hasReader)
            {
                yield return new(SagaEventKind.Read);
            }
        }

        if (!fails)
        {
            yield return new(SagaEventKind.Finish);
            yield break;
        }

        yield return new(SagaEventKind.Fail, committed);
        if (undoFails)
        {
            yield return new(SagaEventKind.UndoFails, committed - 1);
        }

        for (var step = committed - 1; step >= 0 && !givesUp; step--)
        {
            if (step == pivot - 1)
            {
                yield return new(SagaEventKind.CannotUndo, step);
                yield break;
            }

            yield return new(SagaEventKind.Undo, step);
        }
    }
}

internal enum SagaEventKind
{
    Book,
    Read,
    Fail,
    UndoFails,
    CannotUndo,
    Undo,
    Finish,
}
