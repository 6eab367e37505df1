namespace Interview.Data.Partners;

/// <summary>What someone reports about a partner.</summary>
public enum ReportReason
{
    /// <summary>They were rude.</summary>
    Rude,

    /// <summary>They flirted, sold something, or asked for contact details.</summary>
    Soliciting,

    /// <summary>They didn't take it seriously.</summary>
    Careless,

    /// <summary>Something else.</summary>
    Other,
}
