using System.Globalization;
using Interview.Web.UnitTests;

[assembly: AssemblyFixture(typeof(DefaultCulture))]

namespace Interview.Web.UnitTests;

/// <summary>Replaces the machine's culture with the invariant one, as the app does when it starts.</summary>
public sealed class DefaultCulture
{
    public DefaultCulture()
    {
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        CultureInfo.DefaultThreadCurrentUICulture = CultureInfo.InvariantCulture;
    }
}
