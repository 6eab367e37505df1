using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

public sealed class WebKitTests(WebKit webKit, AppProcess app) : OtherBrowserTests(webKit, app), IClassFixture<WebKit>;
