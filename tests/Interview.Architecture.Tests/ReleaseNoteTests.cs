using System.Diagnostics;

namespace Interview.Architecture.Tests;

/// <summary>Runs <c>.ci/notes</c> in a small repository of its own.</summary>
[Trait("Category", "External")]
public sealed class ReleaseNoteTests
{
    private const string TwoReleases =
        """
        export GIT_CONFIG_GLOBAL=/dev/null
        git init --quiet . && git config user.name Test && git config user.email test@example.org
        commit() { git add --all && git commit --quiet "$@"; }
        mkdir -p src/Interview.Data/Migrations/Sqlite tests/Web/Promises && cp -r "$0/.ci" .
        echo '<Version>1.1.0</Version>' > src/Directory.Build.props
        printf 'kept\ngone\n' > tests/Web/Promises/commands.txt
        echo 'Site:Old' > tests/Web/Promises/settings.txt
        commit -m Begin && git tag v1.0.0

        printf 'added\nkept\n' > tests/Web/Promises/commands.txt
        echo 'Site:New' >> tests/Web/Promises/settings.txt
        commit -m 'Add a setting'
        touch src/Interview.Data/Migrations/Sqlite/20270101000000_Nodes.Designer.cs
        commit -m 'Check the token' -m 'Security: anyone could read it.' && git tag v1.1.0
        .ci/notes
        """;

    [Fact]
    public async Task The_notes_come_from_the_lists_and_the_commits_since_the_release_before()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need Bash.");
        var cancel = TestContext.Current.CancellationToken;
        var folder = Directory.CreateTempSubdirectory("interview-notes-");
        using var bash = Process.Start(new ProcessStartInfo("bash", ["-ec", TwoReleases, Repository.Root])
        {
            WorkingDirectory = folder.FullName,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;

        var notes = await bash.StandardOutput.ReadToEndAsync(cancel);
        await bash.WaitForExitAsync(cancel);
        folder.Delete(recursive: true);

        Assert.Equal(
            [
                "# Interview 1.1.0", "Changes since 1.0.0.",
                "## Security fixes", "- Check the token",
                "## Upgrades of the database", "- Nodes",
                "## New settings", "- `Site:New`",
                "## Changed or removed commands", "- `gone`",
                "## New commands", "- `added`",
                "## Commits", "- Add a setting", "- Check the token",
            ],
            notes.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }
}
