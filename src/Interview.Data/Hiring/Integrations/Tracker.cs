namespace Interview.Data.Hiring.Integrations;

/// <summary>An applicant tracking system that can send assessments from its own pages.</summary>
public enum Tracker
{
    /// <summary>Greenhouse, by its Assessment API.</summary>
    Greenhouse,

    /// <summary>Ashby, by its assessments framework.</summary>
    Ashby,
}
