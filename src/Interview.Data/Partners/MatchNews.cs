namespace Interview.Data.Partners;

/// <summary>What someone is emailed about.</summary>
public enum MatchNews
{
    /// <summary>They're asked to meet.</summary>
    Proposed,

    /// <summary>Their partner has said yes, too.</summary>
    Agreed,

    /// <summary>It's soon.</summary>
    StillGood,

    /// <summary>It's off.</summary>
    Canceled,
}
