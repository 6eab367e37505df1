namespace Interview.Data.Partners;

/// <summary>The site's partner matching settings.</summary>
/// <param name="Scope">The group of users who can be matched with each other.</param>
/// <param name="SendsEmails">Whether the site sends emails.</param>
public sealed record PartnerOptions(PartnerScope Scope = PartnerScope.Off, bool SendsEmails = false)
{
    /// <summary>Whether partners are colleagues, who may paste a meeting link.</summary>
    public bool AreColleagues => Scope is PartnerScope.Team or PartnerScope.Company;
}
