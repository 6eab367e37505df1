namespace Interview.Data.Partners;

/// <summary>What the operator has chosen.</summary>
/// <param name="Scope">Among whom people find partners.</param>
/// <param name="SendsEmails">Whether the site sends emails.</param>
public sealed record PartnerOptions(PartnerScope Scope = PartnerScope.Off, bool SendsEmails = false)
{
    /// <summary>Whether partners are colleagues, who may paste a meeting link.</summary>
    public bool AreColleagues => Scope is PartnerScope.Team or PartnerScope.Company;
}
