namespace Interview.Data.Backups;

/// <summary>How far a restore has come. Only the last step changes the database.</summary>
internal enum RestoreStep
{
    /// <summary>The staged copy exists, and doesn't have all of the backup yet.</summary>
    Loading,

    /// <summary>The staged copy has the backup as it was taken.</summary>
    Loaded,

    /// <summary>Later deletions and changes of access have been applied to it.</summary>
    Revoked,

    /// <summary>Its audit logs list what the restore loses.</summary>
    LossesRecorded,

    /// <summary>It no longer has messages that were delivered or canceled.</summary>
    MessagesSettled,

    /// <summary>Only the rename or the commit is left.</summary>
    Swapping,

    /// <summary>It has taken the database's place.</summary>
    Swapped,
}
