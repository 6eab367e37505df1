using Interview.Data.Model;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>What discarding replaced. Only <see cref="SetDiscards"/> creates one, so an undo can trust it.</summary>
public sealed class DiscardedEdits
{
    internal DiscardedEdits(
        QuestionSetRow set, SetDefinition restored, List<(OwnQuestionRow Edited, string RestoredHash)> questions)
    {
        Set = set;
        Restored = restored;
        Questions = questions;
    }

    internal QuestionSetRow Set { get; }

    internal SetDefinition Restored { get; }

    internal List<(OwnQuestionRow Edited, string RestoredHash)> Questions { get; }
}
