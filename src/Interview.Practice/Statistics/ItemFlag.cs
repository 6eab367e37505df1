namespace Interview.Practice.Statistics;

/// <summary>What a question's scores show to be wrong with it.</summary>
public enum ItemFlag
{
    /// <summary>Almost everyone answers it correctly.</summary>
    TooEasy,

    /// <summary>People who do well on the other questions do worse on this one.</summary>
    NegativeDiscrimination,

    /// <summary>People score less than they would by guessing.</summary>
    BelowGuessing,

    /// <summary>People who do well on the other questions do barely better on this one.</summary>
    LowDiscrimination,
}
