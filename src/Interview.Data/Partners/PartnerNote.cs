namespace Interview.Data.Partners;

/// <summary>What partners can tell each other before the room opens. They can't type.</summary>
public enum PartnerNote
{
    /// <summary>They're five minutes late.</summary>
    Late,

    /// <summary>Their connection is bad.</summary>
    BadConnection,

    /// <summary>They're on their way.</summary>
    OnMyWay,

    /// <summary>They're there.</summary>
    Here,
}
