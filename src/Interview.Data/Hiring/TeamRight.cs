namespace Interview.Data.Hiring;

/// <summary>A permission in a team.</summary>
public enum TeamRight
{
    /// <summary>See question sets, assessments, and reports.</summary>
    Read,

    /// <summary>Comment on questions, approve them, and grade answers.</summary>
    Review,

    /// <summary>Change questions, sets, and assessments, and know who is invited.</summary>
    Curate,

    /// <summary>Change the team and its members, and read the audit log.</summary>
    Manage,
}
