namespace Interview.Web.Site.Hosting.Draining;

/// <summary>Registers the services for graceful shutdown.</summary>
internal static class DrainingServices
{
    public static IServiceCollection AddDraining(this IServiceCollection services)
    {
        services.AddSingleton<ShutdownDrain>();

        // Windows ends a process soon after its own signals, and only the framework's lifetime makes it wait.
        if (!OperatingSystem.IsWindows())
        {
            services.AddSingleton<IHostLifetime, DrainingHostLifetime>();
        }

        return services;
    }
}
