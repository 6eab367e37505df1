namespace Interview.Data.Hiring.Members;

/// <summary>The kinds of files that a member can download.</summary>
public enum Download
{
    /// <summary>The results of an assessment, with names.</summary>
    Results,

    /// <summary>The table of candidates by questions, without names.</summary>
    Table,

    /// <summary>A question set, with the team's own questions in it.</summary>
    Set,

    /// <summary>The audit log.</summary>
    Log,

    /// <summary>The rows of the candidates table, including people who were only invited.</summary>
    Candidates,
}
