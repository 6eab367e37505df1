namespace Interview.Data.Hiring.Sets;

/// <summary>Who can read a question and its answer.</summary>
public enum QuestionVisibility
{
    /// <summary>Anyone, on this site.</summary>
    Public,

    /// <summary>The teams that may use reserved questions, and anyone with the source code.</summary>
    Reserved,

    /// <summary>The team that wrote it.</summary>
    Own,
}
