namespace Interview.Practice;

/// <summary>How a learner's accuracy compares with their stated confidence.</summary>
public enum CalibrationVerdict
{
    /// <summary>Accuracy is within the level's expected range.</summary>
    Calibrated,

    /// <summary>Accuracy is below the expected range, possibly by chance.</summary>
    SlightlyOverconfident,

    /// <summary>Accuracy is well below the expected range.</summary>
    Overconfident,

    /// <summary>Accuracy is above the expected range, possibly by chance.</summary>
    SlightlyUnderconfident,

    /// <summary>Accuracy is well above the expected range.</summary>
    Underconfident,
}
