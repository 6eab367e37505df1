namespace Interview.Questions.Kinds;

/// <summary>The kinds that a candidate needn't tell apart, in the order in which an invitation lists them.</summary>
public enum QuestionGroup
{
    None,
    MultipleChoice,
    Calculation,
    Matching,
    Ordering,
    FillInTheBlank,
    Simulation,
    Written,
    Code,
}
