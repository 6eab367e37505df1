namespace Interview.Data.Partners;

/// <summary>How a match came about.</summary>
public enum MatchOrigin
{
    /// <summary>Both users had marked the time as available.</summary>
    Paired,

    /// <summary>One user was available, and the other was one of three users invited to that time.</summary>
    Asked,

    /// <summary>Both users were in the instant match queue.</summary>
    Now,
}
