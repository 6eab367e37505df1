namespace Interview.Data.Teams.Reports;

/// <summary>How a candidate did when an interviewer asked about one of their answers.</summary>
public enum OpenerGrade
{
    /// <summary>They explained it, and handled the change.</summary>
    Explained,

    /// <summary>They got there with help, or part of the way.</summary>
    Partly,

    /// <summary>They couldn't explain it.</summary>
    NotExplained,
}
