using System.Numerics;
using Interview.Practice.Statistics;

namespace Interview.Practice.Tests.Statistics;

public sealed class RandomGuessTests
{
    [Fact]
    public void A_guess_among_some_options_scores_their_average()
    {
        Assert.Equal(.5, RandomGuess.OfOne([1, 0])); // true or false
        Assert.Equal(.25, RandomGuess.OfOne([0, 0, 1, 0]));
        Assert.Equal(.375, RandomGuess.OfOne([1, .5, 0, 0]));
        Assert.Throws<ArgumentException>(() => RandomGuess.OfOne([]));
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(1, 3)]
    [InlineData(2, 2)]
    [InlineData(3, 4)]
    [InlineData(5, 0)]
    public void A_guess_of_any_options_scores_the_average_over_every_set_of_them(int right, int wrong)
    {
        // Each number is a bit set whose lowest bits are the correct options.
        var average = Enumerable.Range(0, 1 << (right + wrong)).Average(set =>
        {
            var rightPicks = BitOperations.PopCount((uint)(set & ((1 << right) - 1)));
            return Score(rightPicks, BitOperations.PopCount((uint)set) - rightPicks);
        });

        Assert.Equal(average, RandomGuess.OfMany(right, wrong, Score), 1e-12);

        double Score(int rightPicks, int wrongPicks) => Math.Max(0, (double)(rightPicks - wrongPicks) / right);
    }
}
