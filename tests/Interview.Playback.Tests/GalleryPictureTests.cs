using System.Xml.Linq;
using Interview.Architecture.Tests;
using Interview.Playback.Gallery;

namespace Interview.Playback.Tests;

public sealed class GalleryPictureTests
{
    [Fact]
    public void The_eight_featured_scenarios_have_a_picture() => Assert.Equal(
        [
            "quorum", "logical-clocks", "lease-and-fence", "partition", "raft-election", "lost-update",
            "two-phase-commit", "ring",
        ],
        ShippedContent.Bank.Stories.Where(story => GalleryPictures.Find(story.Slug) is not null)
            .OrderBy(story => story.Rank ?? int.MaxValue)
            .Select(story => story.Slug));

    [Theory]
    [InlineData("quorum", "write 2, read 2, new, new, old")]
    [InlineData("logical-clocks", "P1, P2, (1,0,0), (2,0,0), (0,1,0), (2,2,0)")]
    [InlineData("lost-update", "read 0, read 0, write 1, write 1, 0 + 1 + 1 = 1")]
    [InlineData("two-phase-commit", "Coordinator, yes, Orders, yes, Payments, COMMIT")]
    public void A_picture_has_the_values_of_its_run(string id, string labels) => Assert.Equal(
        labels,
        string.Join(", ", XElement.Parse(GalleryPictures.Find(id)!).Elements("text").Select(text => text.Value)));
}
