namespace Interview.Data.Partners;

/// <summary>The predefined messages that partners can send before the room opens. Free text isn't allowed.</summary>
public enum PartnerNote
{
    /// <summary>The sender is running five minutes late.</summary>
    Late,

    /// <summary>The sender has a bad connection.</summary>
    BadConnection,

    /// <summary>The sender is on the way.</summary>
    OnMyWay,

    /// <summary>The sender has arrived.</summary>
    Here,
}
