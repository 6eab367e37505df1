namespace Interview.Questions.Checking;

/// <summary>Finds out whether a family has enough variants, which takes reading them all.</summary>
internal static class FamilyChecks
{
    private const int MinVariants = 8;

    /// <summary>Reports a family with too few variants.</summary>
    public static IEnumerable<Fault> FindFaults(Question question)
    {
        var family = question.Family;
        if (family is null)
        {
            yield break;
        }

        var count = family.Variants.Count();
        if (count < MinVariants)
        {
            yield return new Fault(
                QuestionIds.GetFilePath(question.Id),
                family.Line,
                $"Only {count} combinations of the values make a question; {MinVariants} are needed.",
                "Add values. A combination is skipped if two options are identical or a mistake counts as correct.");
        }
    }
}
