namespace Interview.Data.Teams.Assessing;

/// <summary>What is recorded of an attempt, apart from answers and times. It is evidence, never a verdict.</summary>
public enum EvidenceKind
{
    /// <summary>The candidate continued on another device.</summary>
    MovedDevice,

    /// <summary>The page lost the focus; only where the assessment says so.</summary>
    LeftPage,

    /// <summary>The page got the focus back; only where the assessment says so.</summary>
    CameBack,

    /// <summary>Text was pasted: its size, not the text; only where the assessment says so.</summary>
    Pasted,

    /// <summary>The site was down, and the time was given back. The size is in seconds.</summary>
    Outage,

    /// <summary>The team added time to the running attempt. The size is in minutes.</summary>
    Extended,

    /// <summary>The candidate continued an attempt that the team had reopened. The size is in minutes.</summary>
    Reopened,
}
