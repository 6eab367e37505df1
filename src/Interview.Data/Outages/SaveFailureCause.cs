namespace Interview.Data.Outages;

/// <summary>The kinds of errors that keep answers from being saved. Nodes exchange them as numbers.</summary>
public enum SaveFailureCause
{
    /// <summary>The database is unreachable, or doesn't accept writes.</summary>
    Unavailable = 0,

    /// <summary>The database's disk is full.</summary>
    FullDisk = 1,

    /// <summary>Saves time out waiting for a lock, a connection, or a response.</summary>
    Overload = 2,
}
