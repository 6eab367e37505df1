using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.UnitTests.Accounts;

/// <summary>The mail server's certificate comes from a private CA with no revocation list.</summary>
public sealed class MailCertificateTests
{
    [Theory]
    [InlineData("valid", true)]
    [InlineData("expired", false)]
    [InlineData("from an unknown authority", false)]
    [InlineData("for another name", false)]
    public void Only_the_missing_list_is_forgiven(string kind, bool isTrusted)
    {
        var now = DateTimeOffset.UtcNow;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var serverKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var root = new CertificateRequest("CN=Company", key, HashAlgorithmName.SHA256);
        root.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var authority = root.CreateSelfSigned(now.AddDays(-9), now.AddDays(9));
        using var server = new CertificateRequest("CN=mail.example", serverKey, HashAlgorithmName.SHA256)
            .Create(authority, now.AddDays(-2), now.AddDays(kind == "expired" ? -1 : 1), [1]);
        using var chain = new X509Chain { ChainPolicy = { TrustMode = X509ChainTrustMode.CustomRootTrust } };
        var policy = chain.ChainPolicy;
        (kind == "from an unknown authority" ? policy.ExtraStore : policy.CustomTrustStore).Add(authority);
        var name = kind == "for another name" ? SslPolicyErrors.RemoteCertificateNameMismatch : SslPolicyErrors.None;

        Assert.False(chain.Build(server));
        Assert.Equal(
            isTrusted, SmtpEmailTransport.IsTrusted(chain, SslPolicyErrors.RemoteCertificateChainErrors | name));
    }
}
