using System.Net;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.UnitTests.Shared;

public sealed class LocalInstallationTests
{
    private const string Loopback = "http://localhost:5080";

    [Theory]
    [InlineData("http://localhost:5080", true)]
    [InlineData("http://127.0.0.1:5080 http://[::1]:5080", true)]
    [InlineData("http://127.0.0.1:5080 http://192.0.2.1:5080", false)]
    [InlineData("http://0.0.0.0:5080", false)]
    [InlineData("http://[::]:5080", false)]
    [InlineData("http://unix:/run/interview.sock", false)]
    [InlineData("", false)]
    public void An_installation_is_personal_only_if_it_listens_only_on_loopback(string urls, bool isPersonal) =>
        Assert.Equal(isPersonal, Install(urls).IsOwner(CreateRequest()));

    [Theory]
    [InlineData("Site:Address=https://interview.example", false)]
    [InlineData("Site:Address=http://localhost:5080", true)]
    [InlineData("Site:Operators=ada@corp.example", false)]
    [InlineData("Site:Curators=ada@corp.example", false)]
    [InlineData("Site:RequireSignIn=true", false)]
    [InlineData("Site:RequireSignIn=false", true)]
    [InlineData("FORWARDEDHEADERS_ENABLED=true", false)]
    [InlineData("STATE_DIRECTORY=/var/lib/interview", false)]
    public void A_site_for_other_people_has_no_owner(string setting, bool hasOwner) =>
        Assert.Equal(hasOwner, Install(Loopback, setting).IsOwner(CreateRequest()));

    [Theory]
    [InlineData("localhost:5080", true)]
    [InlineData("127.0.0.1:5080", true)]
    [InlineData("[::1]:5080", true)]
    [InlineData("interview.example:5080", false)]
    [InlineData("localhost.example:5080", false)]
    [InlineData("localhost:8443", false)]
    [InlineData("localhost", false)]
    public void The_owner_asks_for_a_loopback_host_on_the_apps_own_port(string host, bool isOwner)
    {
        var context = CreateRequest();
        context.Request.Host = new HostString(host);

        Assert.Equal(isOwner, Install(Loopback).IsOwner(context));
    }

    [Theory]
    [InlineData("Forwarded")]
    [InlineData("x-forwarded-for")]
    [InlineData("X-Forwarded-Host")]
    [InlineData("X-Original-For")]
    [InlineData("X-Real-IP")]
    [InlineData("Via")]
    public void A_request_with_a_proxys_header_is_not_the_owners(string header)
    {
        var context = CreateRequest();
        context.Request.Headers[header] = "127.0.0.1";

        Assert.False(Install(Loopback).IsOwner(context));
    }

    [Fact]
    public void A_request_in_the_protocol_of_a_bare_proxy_is_not_the_owners()
    {
        var context = CreateRequest();
        context.Request.Protocol = HttpProtocol.Http10;

        Assert.False(Install(Loopback).IsOwner(context));
    }

    [Fact]
    public void A_request_from_another_computer_is_not_the_owners()
    {
        var context = CreateRequest();
        context.Connection.RemoteIpAddress = IPAddress.Parse("192.0.2.1");

        Assert.False(Install(Loopback).IsOwner(context));
    }

    private static LocalInstallation Install(string urls, params string[] settings)
    {
        using var server = new ListeningServer(urls.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return new LocalInstallation(server, new ConfigurationBuilder().AddCommandLine(settings).Build());
    }

    private static DefaultHttpContext CreateRequest()
    {
        var context = new DefaultHttpContext();
        context.Request.Protocol = HttpProtocol.Http11;
        context.Request.Host = new HostString("localhost:5080");
        context.Connection.RemoteIpAddress = IPAddress.Loopback;
        context.Connection.LocalPort = 5080;
        return context;
    }

    private sealed class ListeningServer : IServer
    {
        public ListeningServer(string[] urls)
        {
            var addresses = new ServerAddressesFeature();
            foreach (var url in urls)
            {
                addresses.Addresses.Add(url);
            }

            Features.Set<IServerAddressesFeature>(addresses);
        }

        public IFeatureCollection Features { get; } = new FeatureCollection();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose()
        {
        }
    }
}
