namespace Interview.Data.Hiring.Assessing;

/// <summary>The kinds of events recorded during an attempt. They're evidence only, never a verdict.</summary>
public enum EvidenceKind
{
    /// <summary>The candidate continued on another device.</summary>
    MovedDevice,

    /// <summary>The page lost focus. Recorded only if the assessment enables it.</summary>
    LeftPage,

    /// <summary>The page regained focus. Recorded only if the assessment enables it.</summary>
    CameBack,

    /// <summary>Text was pasted. Only its length is recorded, and only if the assessment enables it.</summary>
    Pasted,

    /// <summary>The site was down, and the time was given back. The size is in seconds.</summary>
    Outage,

    /// <summary>The team added time to the running attempt. The size is in minutes.</summary>
    Extended,

    /// <summary>The candidate continued an attempt that the team had reopened. The size is in minutes.</summary>
    Reopened,
}
