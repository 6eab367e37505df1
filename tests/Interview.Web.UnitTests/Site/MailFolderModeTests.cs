using System.Runtime.Versioning;
using Interview.Web.Accounts.Emails;
using MimeKit;

namespace Interview.Web.UnitTests.Site;

[UnsupportedOSPlatform("windows")]
public sealed class MailFolderModeTests : IDisposable
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly DirectoryInfo _parent = Directory.CreateTempSubdirectory("interview-mails-");

    public void Dispose() => _parent.Delete(recursive: true);

    [Fact]
    public async Task Only_the_apps_user_can_read_the_links_in_the_mail_folder()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no file modes.");
        var folder = Path.Combine(_parent.FullName, "mails");
        using var mail = new MimeMessage { Subject = "Reset your password" };

        await new FolderEmailTransport(folder).Send(mail, TestContext.Current.CancellationToken);

        var file = Assert.Single(Directory.GetFiles(folder));
        Assert.Contains("Subject: Reset your password", File.ReadLines(file));
        Assert.Equal(Private, File.GetUnixFileMode(file));
        Assert.Equal(Private | UnixFileMode.UserExecute, File.GetUnixFileMode(folder));
    }
}
