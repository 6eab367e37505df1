using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Interview.Data.Startup;
using Npgsql;

namespace Interview.Data.Backups;

/// <summary>Translates an Npgsql connection string into environment variables for pg_dump.</summary>
/// <remarks>A command line would show the password to every user of the machine.</remarks>
internal sealed class LibpqEnvironment : IDisposable
{
    private DirectoryInfo? _folder;

    public LibpqEnvironment(PostgreSqlServer server)
    {
        var connection = new NpgsqlConnectionStringBuilder(server.ConnectionString);
        var defaultPort = connection.Port.ToString(CultureInfo.InvariantCulture);
        var endpoints = connection.Host!.Split(',', StringSplitOptions.TrimEntries).Select(SplitPort).ToList();
        Variables = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["PGHOST"] = string.Join(',', endpoints.Select(endpoint => endpoint.Host.Trim('[', ']'))),
            ["PGPORT"] = string.Join(',', endpoints.Select(endpoint => endpoint.Port ?? defaultPort)),
            ["PGTARGETSESSIONATTRS"] =
                connection.TargetSessionAttributes is "prefer-primary" ? "primary" : connection.TargetSessionAttributes,
            ["PGDATABASE"] = server.Database,
            ["PGUSER"] = server.User,
            ["PGPASSWORD"] = connection.Password,
            ["PGPASSFILE"] = connection.Passfile,
            ["PGSSLROOTCERT"] = connection.RootCertificate,
            ["PGSSLMODE"] = connection.SslMode switch
            {
                SslMode.Disable => "disable",
                SslMode.Allow => "allow",
                SslMode.Require => "require",
                SslMode.VerifyCA => "verify-ca",
                SslMode.VerifyFull => "verify-full",
                _ => "prefer",
            },
        };
        if (connection.SslCertificate is { } path)
        {
            AddClientCertificate(path, connection);
        }
    }

    /// <summary>The variables by name. A null value leaves the inherited one in place.</summary>
    public Dictionary<string, string?> Variables { get; }

    public void Dispose() => _folder?.Delete(recursive: true);

    /// <summary>Splits an endpoint into host and port. An IPv6 address has a port only if it's in brackets.</summary>
    private static (string Host, string? Port) SplitPort(string endpoint)
    {
        var colon = endpoint.LastIndexOf(':');
        var hasPort = colon > 0 && (endpoint[colon - 1] == ']' || endpoint.AsSpan().Count(':') == 1);
        return hasPort ? (endpoint[..colon], endpoint[(colon + 1)..]) : (endpoint, null);
    }

    private static bool IsPfx(string path) => path.EndsWith(".pfx", StringComparison.OrdinalIgnoreCase);

    private static X509Certificate2 LoadCertificate(string path, NpgsqlConnectionStringBuilder connection)
    {
        var password = connection.SslPassword;
        try
        {
            if (IsPfx(path))
            {
                return X509CertificateLoader.LoadPkcs12FromFile(path, password, X509KeyStorageFlags.Exportable);
            }

            return string.IsNullOrEmpty(password)
                ? X509Certificate2.CreateFromPemFile(path, connection.SslKey)
                : X509Certificate2.CreateFromEncryptedPemFile(path, password, connection.SslKey);
        }
        catch (CryptographicException error)
        {
            throw new IOException($"The client certificate '{path}' can't be read: {error.Message}", error);
        }
    }

    /// <summary>
    /// Exports the client key to a private PEM file. libpq can't read PFX, has no variable for a key's password, and
    /// rejects keys others can read.
    /// </summary>
    private void AddClientCertificate(string path, NpgsqlConnectionStringBuilder connection)
    {
        using var certificate = LoadCertificate(path, connection);
        using var key = (AsymmetricAlgorithm?)certificate.GetRSAPrivateKey() ?? certificate.GetECDsaPrivateKey();
        _folder = Directory.CreateTempSubdirectory("interview-certificate-");
        var pemFile = Path.Combine(_folder.FullName, "client.pem");
        PrivateFile.Create(pemFile);
        File.WriteAllText(pemFile, $"{certificate.ExportCertificatePem()}\n{key?.ExportPkcs8PrivateKeyPem()}\n");
        Variables["PGSSLCERT"] = IsPfx(path) ? pemFile : path;
        Variables["PGSSLKEY"] = pemFile;
    }
}
