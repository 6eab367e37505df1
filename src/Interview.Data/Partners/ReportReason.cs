namespace Interview.Data.Partners;

/// <summary>The reason for reporting a partner.</summary>
public enum ReportReason
{
    /// <summary>The partner was rude.</summary>
    Rude,

    /// <summary>The partner flirted, tried to sell something, or asked for contact details.</summary>
    Soliciting,

    /// <summary>The partner didn't take the interview seriously.</summary>
    Careless,

    Other,
}
