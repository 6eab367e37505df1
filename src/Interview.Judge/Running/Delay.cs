namespace Interview.Judge.Running;

/// <summary>The time that has to pass for a step. If several apply, the step gets the highest value.</summary>
internal enum Delay : byte
{
    None,

    /// <summary>A sleep of under a minute.</summary>
    Sleep,

    /// <summary>A timeout of under a minute.</summary>
    Timeout,

    /// <summary>A sleep or a timeout of a minute or more. A state that can't finish without one is stuck.</summary>
    Long,
}
