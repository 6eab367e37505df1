using System.Globalization;
using Interview.Data.Preferences;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Localization;

namespace Interview.Web.Study.Preferences;

/// <summary>Sets the visitor's culture and time zone for each request.</summary>
internal static class VisitorLocalization
{
    /// <summary>The name of the cookie in which the page's script stores the browser's time zone.</summary>
    public const string TimeZoneCookieName = "time-zone";

    public static void UseVisitorLocale(this IApplicationBuilder app)
    {
        // Ignore the server's own locale.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        CultureInfo.DefaultThreadCurrentUICulture = CultureInfo.InvariantCulture;
        app.UseRequestLocalization(new RequestLocalizationOptions
        {
            DefaultRequestCulture = new RequestCulture(CultureInfo.InvariantCulture),
            SupportedCultures = [CultureInfo.InvariantCulture],
            SupportedUICultures = CultureInfo.GetCultures(CultureTypes.AllCultures),
            RequestCultureProviders = [new AcceptLanguageHeaderRequestCultureProvider()],
        });
        app.Use((context, next) =>
        {
            VisitorLocale.TimeZone = TimeZones.Find(Appearance.Read(context).TimeZone)
                ?? TimeZones.Find(context.Request.Cookies[TimeZoneCookieName]);
            return next(context);
        });
    }
}
