namespace Interview.Data.Partners;

/// <summary>How a match came about.</summary>
public enum MatchOrigin
{
    /// <summary>Both had marked the time.</summary>
    Paired,

    /// <summary>One had marked it, and the other is one of three who were asked.</summary>
    Asked,

    /// <summary>Both were in line.</summary>
    Now,
}
